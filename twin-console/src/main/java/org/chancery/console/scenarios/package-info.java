/** The scenarios of a draft: written or recorded, played, and what they cover. */
package org.chancery.console.scenarios;
