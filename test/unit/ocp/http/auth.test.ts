/** Checks request signing against examples from OCP's documentation and from OceanBase's own OCP client. */
import { describe, expect, it } from 'vitest';
import { buildStringToSign, signRequest, toCanonicalQuery } from '../../../../src/ocp/http/auth.ts';

const DOCUMENTATION_EXAMPLE = {
  method: 'GET',
  host: 'ocp.alibaba.net:8080',
  date: 'Tue, 17 Jan 2023 04:14:02 GMT',
  contentType: 'application/json;charset=utf-8',
  pathAndQuery: `/api/v2/compute/idcs?${toCanonicalQuery({ size: 100 })}`,
};
const CLIENT_EXAMPLE = {
  method: 'GET',
  host: 'ocp.example.test:8080',
  date: 'Tue, 17 Jan 2023 03:36:01 GMT',
  contentType: '',
  pathAndQuery: '/api/v2/tasks/instances/1000',
};

describe('the signature of a request', () => {
  it("is the one that OCP's documentation gives for its example", () => {
    const secret = '2fc0c299cc94c6be266f2ceece765d4d';

    expect(signRequest(DOCUMENTATION_EXAMPLE, secret)).toBe('TsQD6HDOuZuJ409m0wdnZPmijlc=');
  });

  it("is the one that OceanBase's own client has for its example, which has no content type", () => {
    expect(signRequest(CLIENT_EXAMPLE, 'SKEXAMPLE-secret-0001')).toBe('GWAMAKLxi7sa00hV6t3gfhe1qCw=');
  });

  it("covers seven lines, including empty ones and the body's MD5 hash in uppercase", () => {
    const body = Buffer.from('{"name":"test01","description":"test","regionId":1}');
    const md5OfBody = '186974DB33A090A16D3E2CA35F547B56';
    const { contentType, date, host, pathAndQuery } = CLIENT_EXAMPLE;
    // This line is for `x-ocp-` headers, of which the request has none.
    const ocpHeaders = '';

    const lines = buildStringToSign({ ...CLIENT_EXAMPLE, method: 'POST', body }).split('\n');

    expect(lines).toEqual(['POST', md5OfBody, contentType, date, host, ocpHeaders, pathAndQuery]);
  });
});

describe('the query, as OCP signs it', () => {
  it('is empty without parameters', () => {
    expect(toCanonicalQuery({})).toBe('');
  });

  it('is sorted by name', () => {
    expect(toCanonicalQuery({ b: 2, a: 1 })).toBe('a=1&b=2');
  });

  it('percent-encodes spaces and all punctuation except ~ - _ and .', () => {
    expect(toCanonicalQuery({ name: "a b/c,d!'()*~-_." })).toBe('name=a%20b%2Fc%2Cd%21%27%28%29%2A~-_.');
  });

  it('percent-encodes Chinese text as UTF-8', () => {
    expect(toCanonicalQuery({ name: '支付' })).toBe('name=%E6%94%AF%E4%BB%98');
  });
});
