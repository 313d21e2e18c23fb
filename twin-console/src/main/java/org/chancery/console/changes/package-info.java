/** What differs between two editions of a service: in words, and side by side. */
package org.chancery.console.changes;
