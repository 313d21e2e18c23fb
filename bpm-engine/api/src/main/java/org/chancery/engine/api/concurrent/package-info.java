/** Named daemon threads. */
package org.chancery.engine.api.concurrent;
