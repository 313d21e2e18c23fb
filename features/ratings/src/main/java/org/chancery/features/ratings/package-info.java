/** Applicants' ratings of ended cases (好差评), their follow-up service and their screens. */
package org.chancery.features.ratings;
