/** Applicants' ratings of ended cases (好差评). */
package org.chancery.engine.rating;
