/** Derives what a case waits for its applicant and its parties to do (invariant I13). */
package org.chancery.engine.nextaction;
