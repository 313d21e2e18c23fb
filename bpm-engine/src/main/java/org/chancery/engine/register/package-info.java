/** The gated tables behind {@link org.chancery.engine.RegisterStore}. */
package org.chancery.engine.register;
