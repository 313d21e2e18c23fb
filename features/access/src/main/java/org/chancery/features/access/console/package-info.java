/** The screens and the HTTP API of the data tracker, consents and requests. */
package org.chancery.features.access.console;
