/**
 * Support shared by the tests of all modules: suites, required tools, seeds and the run summary. See {@code
 * docs/TESTING.md}.
 */
package org.chancery.testkit;
