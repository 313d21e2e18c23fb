/** Erasure of personal data: authorisation, holds and execution. See ADR 0006. */
package org.chancery.engine.erasure;
