/** Authorises and records cluster membership changes (ADR 0023). */
package org.chancery.engine.membership;
