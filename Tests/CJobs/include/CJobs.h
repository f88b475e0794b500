#pragma once

// Lets a thread run Swift's tasks by itself, in an order of its choice.

typedef void (*gd2_job_sink)(void *_Nonnull job, void *_Nonnull context);

// From now on, what this thread hands to the global executor goes to `sink`. NULL ends that.
void gd2_jobs_divert(gd2_job_sink _Nullable sink, void *_Nullable context);

void gd2_job_run(void *_Nonnull job);
