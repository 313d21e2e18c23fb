/** A service as a node receives it at start: its files, handlers and field checks. */
package org.chancery.engine.api.bundle;
