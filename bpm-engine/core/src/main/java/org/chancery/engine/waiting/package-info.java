/** The steps of task templates that stay open until a module completes them. */
package org.chancery.engine.waiting;
