import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Pod with DNS settings of its own has no search domain for the Service that it needs',
  fails: {
    'dns/search-path-broken': [{ on: 'Deployment search-domains-forgotten/cart', message: 'notSearched' }],
  },
  works: ({ kubectl }) => kubectl(['exec', 'deployment/cart', '--', 'sh', '-c', 'nslookup -type=a stock | grep Name:']),
});
