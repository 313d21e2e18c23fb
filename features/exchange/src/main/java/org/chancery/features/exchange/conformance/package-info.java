/** Declares the events of exchanges to witnesses. */
package org.chancery.features.exchange.conformance;
