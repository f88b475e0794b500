#pragma once

// Runs Swift tasks on one thread, in an order that the caller controls.

typedef void (*gd2_job_sink)(void *_Nonnull job, void *_Nonnull context);

// Redirects this thread's jobs from the global executor to `sink`. Pass NULL to stop.
void gd2_jobs_divert(gd2_job_sink _Nullable sink, void *_Nullable context);

void gd2_job_run(void *_Nonnull job);
