/** The engine's hash function. It has no dependencies, so every package can use it. */
package org.chancery.engine.hash;
