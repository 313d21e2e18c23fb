/** The documents and comments of a case. */
package org.chancery.engine.api.document;
