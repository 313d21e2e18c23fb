package org.chancery.engine.rating;

import org.chancery.engine.Ratings;

/** The face of ratings. */
public final class RatingDesk implements Ratings {}
