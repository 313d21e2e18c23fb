/** Releases drafts with two-person approval on an effective date, and blocks other deployments (ADR 0046). */
package org.chancery.engine.release;
