/** What a person may see of a case. */
package org.chancery.engine.rights;
