/** Encryption and webhook signatures, in the forms that the engine and its modules share. */
package org.chancery.engine.api.crypto;
