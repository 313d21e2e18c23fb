/** The erasure of personal data. */
@NullMarked
package org.chancery.engine.api.erasure;

import org.jspecify.annotations.NullMarked;
