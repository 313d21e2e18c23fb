/** Proposing a draft, approving it, and what was in force when. */
package org.chancery.console.enactment;
