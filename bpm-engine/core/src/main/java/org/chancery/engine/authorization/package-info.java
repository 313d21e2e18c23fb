/** Read access to cases and their fields. */
package org.chancery.engine.authorization;
