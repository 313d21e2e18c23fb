/** 好差评: rating a case, and the public count. */
package org.chancery.console.ratings;
