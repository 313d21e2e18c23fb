/** Service ratings (好差评): rating a case, and the public statistics. */
package org.chancery.console.ratings;
