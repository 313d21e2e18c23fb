/** What applicants say of cases that have ended (好差评). */
package org.chancery.engine.rating;
