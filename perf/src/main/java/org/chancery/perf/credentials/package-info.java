/** Benchmarks of credentials and of mass re-keying. */
package org.chancery.perf.credentials;
