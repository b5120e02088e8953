/** A replicated scheduler: jobs that run after a delay, even if machines fail. */
package jobs;
