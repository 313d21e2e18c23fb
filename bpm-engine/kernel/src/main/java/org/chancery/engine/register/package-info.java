/** The gated tables behind {@link org.chancery.engine.api.bundle.RegisterStore}. */
package org.chancery.engine.register;
