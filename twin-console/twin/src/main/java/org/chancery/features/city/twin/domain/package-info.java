/** Checks the domains that packs declare, and loads those that are deployed. */
package org.chancery.features.city.twin.domain;
