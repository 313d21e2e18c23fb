/** The public view of the effects of city cases. */
package org.chancery.features.city.console.effects;
