/** The modules that extend the engine, and how they are found. */
package org.chancery.engine.api.module;
