/** Assesses how far readings can be trusted (ADR 0050). Pure computation, without threads, clock or network. */
package org.chancery.features.city.twin.quality;
