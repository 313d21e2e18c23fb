/** The one hash function of the engine. It knows nothing else, so that every package can use it. */
package org.chancery.engine.hash;
