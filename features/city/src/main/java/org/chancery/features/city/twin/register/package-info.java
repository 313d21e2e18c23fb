/** Imports the companies and licences from granted cases into the twin. */
package org.chancery.features.city.twin.register;
