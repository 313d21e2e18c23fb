/** The gated tables behind {@link org.chancery.engine.api.bundle.KeyValueStore}. */
package org.chancery.engine.keyvalue;
