/** What witnesses know about access logs. */
package org.chancery.features.access.conformance;
