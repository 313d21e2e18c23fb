/** Runs elections for the steps of cases. */
package org.chancery.features.voting.engine;
