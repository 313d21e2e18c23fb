/** Working copies of services, with their revisions and comments (ADR 0039). */
package org.chancery.engine.draft;
