// The runtime's side is in Swift's include/swift/Runtime/Concurrency.h and ConcurrencyHooks.def.
#include "CJobs.h"

#define SWIFT __attribute__((swiftcall))

typedef SWIFT void (*enqueue)(void *job);
extern SWIFT void (*swift_task_enqueueGlobal_hook)(void *job, enqueue original);
extern SWIFT void swift_job_run(void *job, void *executor, void *witnesses);

static __thread gd2_job_sink own_sink;
static __thread void *own_context;

static SWIFT void divert(void *job, enqueue original) {
    if (own_sink) own_sink(job, own_context);
    else original(job);
}

void gd2_jobs_divert(gd2_job_sink sink, void *context) {
    own_sink = sink;
    own_context = context;
    swift_task_enqueueGlobal_hook = divert;
}

void gd2_job_run(void *job) { swift_job_run(job, 0, 0); }
