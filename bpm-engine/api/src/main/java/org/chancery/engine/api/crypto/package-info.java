/** Encryption and webhook signatures, in the forms that the engine and its modules share. */
@NullMarked
package org.chancery.engine.api.crypto;

import org.jspecify.annotations.NullMarked;
