/** The engine's side of the module interfaces. */
package org.chancery.engine.module;
