/** Row images: a database-independent representation of the changes that a transaction made. */
package org.chancery.engine.rowimage;
