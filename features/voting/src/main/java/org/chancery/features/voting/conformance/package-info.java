/** Declares the events of elections to witnesses. */
package org.chancery.features.voting.conformance;
